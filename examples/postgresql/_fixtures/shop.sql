CREATE ROLE ops LOGIN SUPERUSER;
CREATE ROLE shop LOGIN;
CREATE DATABASE shop OWNER shop;
\connect shop
SET ROLE shop;
CREATE TABLE customers (id integer PRIMARY KEY, balance integer NOT NULL DEFAULT 0);
CREATE TABLE orders (id integer PRIMARY KEY);
INSERT INTO customers SELECT generate_series(1, 1000);
