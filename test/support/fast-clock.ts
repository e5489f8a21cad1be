// With `--import`, this sets the clock of a Node process ten minutes ahead.
const aheadMs = 600_000;
const readClock = Date.now;
const now = () => readClock() + aheadMs;

Date.now = now;
globalThis.Date = new Proxy(Date, {
  construct: (target, args) => Reflect.construct(target, args.length > 0 ? args : [now()]),
});
