/** Everything runs, as `npm run test:full` asks for; `npm run check` leaves out what is exhaustive. */
export const isFull = process.env['TEST_SCOPE'] === 'full';
