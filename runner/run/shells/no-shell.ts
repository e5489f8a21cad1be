/** Takes the place of the session of a phase whose shell cannot be opened. Its steps report the reason. */
export class NoShell {
  readonly reason: string;

  constructor(reason: string) {
    this.reason = reason;
  }
}
