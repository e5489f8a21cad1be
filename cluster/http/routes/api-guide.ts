/** The route of the page that explains the errors. */

import { getApiGuide, renderApiGuide } from '../../contract/api-guide.ts';
import { type Route, route } from '../route.ts';

export function apiGuideRoute(): Route {
  const page = { body: renderApiGuide(), contentType: 'text/html; charset=utf-8' };
  return route(getApiGuide, () => page);
}
