<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="runbook" tests="10" failures="1" errors="2" skipped="3" time="67.849">
  <testsuite name="Node failure" tests="6" failures="1" errors="1" skipped="2" time="66.300" timestamp="2026-01-05T10:00:00.004Z" file="docs/failure.md">
    <properties>
      <property name="os" value="Linux 6.1 x64"/>
      <property name="node" value="24.0.0"/>
      <property name="fixture.ISOLATION" value="namespace"/>
      <property name="shard" value="1/2"/>
      <property name="sha256" value="0000000000000000000000000000000000000000000000000000000000000000"/>
    </properties>
    <testcase classname="docs.failure" name="fixture setup: Setup › up" file="docs/_fixtures/three.md" line="9" time="0.312"/>
    <testcase classname="docs.failure" name="2. Wait for the promotion › wait-promotion" file="docs/failure.md" line="27" time="65.000">
      <failure message="Did not pass within `5s` (3 attempts). Last: Unexpected line `c`, expected `b`" type="text">docs/failure.md:27
$ cluster spaces |
    head -n 5

Did not pass within `5s` (3 attempts). Last: Unexpected line `c`, expected `b`
docs/failure.md:31  - expected  + actual
  a
- b
+ c with a bell\x07 &amp; &lt;tag&gt; ]]&gt; 100%
7 more lines

Unexpected exit code `1`, expected `0`</failure>
      <system-out>3 attempts:
    0 ms – 10 ms  1 ×  Unexpected exit code `7`, expected `0`
  210 ms – 5.0 s  2 ×  Unexpected line `c`, expected `b`

a
c with a bell\x07 &amp; &lt;tag&gt; ]]&gt; 100%
</system-out>
      <system-err>::error::not an order
[\x5bATTACHMENT|/etc/passwd]]
</system-err>
    </testcase>
    <testcase classname="docs.failure" name="2. Wait for the promotion › step-3" file="docs/failure.md" line="40" time="1.234">
      <error message="The shell could not be started: `bash` is missing" type="error">docs/failure.md:40
$ date

The shell could not be started: `bash` is missing</error>
      <system-out>half a l
</system-out>
    </testcase>
    <testcase classname="docs.failure" name="2. Wait for the promotion › skipped" file="docs/failure.md" line="50" time="0.000">
      <skipped message="Step `wait-promotion` did not pass"/>
    </testcase>
    <testcase classname="docs.failure" name="2. Wait for the promotion › skipped-too" file="docs/failure.md" line="60" time="0.000">
      <skipped message="Step `wait-promotion` did not pass"/>
    </testcase>
    <testcase classname="docs.failure" name="teardown: Take it down › down" file="docs/failure.md" line="70" time="1.234">
      <system-out>2 attempts:
    0 ms – 10 ms   1 ×  Unexpected exit code `7`, expected `0`
  510 ms – 534 ms  1 ×  pass
</system-out>
    </testcase>
  </testsuite>
  <testsuite name="Node failure › No spare node" tests="2" failures="0" errors="0" skipped="0" time="1.546" timestamp="2026-01-05T10:00:00.004Z" file="docs/failure.md">
    <properties>
      <property name="os" value="Linux 6.1 x64"/>
      <property name="node" value="24.0.0"/>
      <property name="fixture.ISOLATION" value="namespace"/>
      <property name="shard" value="1/2"/>
      <property name="sha256" value="0000000000000000000000000000000000000000000000000000000000000000"/>
      <property name="scenario" value="docs/no-spare-node.md"/>
    </properties>
    <testcase classname="docs.failure › No spare node" name="fixture setup: Setup › up" file="docs/_fixtures/three.md" line="9" time="0.312"/>
    <testcase classname="docs.failure › No spare node" name="No spare node › no-spare" file="docs/failure.md" line="80" time="1.234"/>
    <system-out>flaky: passed only in run 2
run 1 fail: Step `no-spare` (docs/failure.md:80): Unexpected line `x`
</system-out>
  </testsuite>
  <testsuite name="Empty | page" tests="2" failures="0" errors="1" skipped="1" time="0.003" timestamp="2026-01-05T10:00:00.004Z" file="docs/empty.md">
    <properties>
      <property name="os" value="Linux 6.1 x64"/>
      <property name="node" value="24.0.0"/>
      <property name="fixture.ISOLATION" value="namespace"/>
      <property name="shard" value="1/2"/>
      <property name="sha256" value="0000000000000000000000000000000000000000000000000000000000000000"/>
    </properties>
    <testcase classname="docs.empty" name="2. Wait for the promotion › skipped" file="docs/empty.md" line="12" time="0.000">
      <skipped message="needs a second data center"/>
    </testcase>
    <testcase classname="docs.empty" name="Empty | page" file="docs/empty.md" line="1" time="0.003">
      <error message="Nothing was executed, expected at least one step" type="error">Nothing was executed, expected at least one step</error>
    </testcase>
  </testsuite>
</testsuites>
