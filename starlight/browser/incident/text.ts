import { incidentLabels } from '../../labels/incident.ts';
import { useLabels } from '../../labels/translate.ts';
import { readPageWording } from '../page-wording.ts';

export const t = useLabels(incidentLabels, readPageWording());

/** `03:12` where the reader is, with the date if that is not today. */
export function formatClock(time: string): string {
  const date = new Date(time);
  const isToday = date.toDateString() === new Date().toDateString();
  return date.toLocaleString([], { timeStyle: 'short', ...(!isToday && { dateStyle: 'medium' }) });
}

/** `3 minutes ago`, in the language of the page. */
export function formatAge(time: string): string {
  const minutes = Math.floor((Date.now() - Date.parse(time)) / 60_000);
  if (minutes < 1) return t('basis.now');
  const format = new Intl.RelativeTimeFormat(document.documentElement.lang || 'en');
  if (minutes < 120) return format.format(-minutes, 'minute');
  const hours = Math.floor(minutes / 60);
  return hours < 48 ? format.format(-hours, 'hour') : format.format(-Math.floor(hours / 24), 'day');
}

/** Returns each value with its name, in backticks. */
export function quoteValues(values: Readonly<Record<string, string>>): string {
  return Object.entries(values)
    .map((pair) => `\`${pair.join('=').replaceAll('`', "'")}\``)
    .join(', ');
}
