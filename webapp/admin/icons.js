// The icons that only the admin page has, in addition to those of all pages.

import { icon as commonIcon } from '../shared/icons.js';
import { svg } from './dom.js';

const PATHS = {
  activity: 'M3 12h4l3-7 4 14 3-7h4',
  overview: 'M4.5 4.5h6v6h-6zM13.5 4.5h6v6h-6zM4.5 13.5h6v6h-6zM13.5 13.5h6v6h-6z',
  warn: 'M12 4.5 3 19.5h18zM12 10.5v4M12 17v.01',
};

export const icon = (name) => (PATHS[name]
  ? svg('svg', { class: 'icon', viewBox: '0 0 24 24', 'aria-hidden': 'true' }, svg('path', { d: PATHS[name] }))
  : commonIcon(name));
