// How much the test command asks for. Without a command, as with `npx vitest`, that is what `npm run check` runs.

/** Everything runs, as `npm run test:full` asks for; `npm run check` leaves out what is exhaustive. */
export const isFull = process.env['TEST_SCOPE'] === 'full';

/** In `npm test`, a test that goes through every recorded run or incident takes a sample. */
export const isQuick = process.env['TEST_SCOPE'] === 'quick';
