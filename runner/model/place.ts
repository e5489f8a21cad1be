/** Where a change acts: by name, each setting with which a known client chooses its system. It has no credential. */
export type Place = Readonly<Record<string, string>>;

/** Returns a phrase such as `AWS_PROFILE=staging, AWS_REGION=eu-west-1`. */
export function describePlace(place: Place): string {
  const settings = Object.entries(place).map(([name, value]) => `${name}=${value}`);
  return settings.length === 0 ? 'the defaults of its programs' : settings.join(', ');
}
