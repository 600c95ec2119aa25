// The icons that only the admin page has, in addition to those of all pages.

import { icon as commonIcon } from '../shared/icons.js';
import { svg } from './dom.js';

const PATHS = {
  activity: 'M3 12h4l3-7 4 14 3-7h4',
  backups: 'M3.5 5h17v4h-17zM5 9v10h14V9M10 13h4',
  diagnostics: 'M4.5 4.5v15h15M8 15l3.5-4.5 3 2.5L19 7',
  overview: 'M4.5 4.5h6v6h-6zM13.5 4.5h6v6h-6zM4.5 13.5h6v6h-6zM13.5 13.5h6v6h-6z',
  settings: 'M4 8h9M17 8h3M4 16h3M11 16h9M13 8a2 2 0 1 0 4 0 2 2 0 1 0-4 0M7 16a2 2 0 1 0 4 0 2 2 0 1 0-4 0',
};

export const icon = (name) => (PATHS[name]
  ? svg('svg', { class: 'icon', viewBox: '0 0 24 24', 'aria-hidden': 'true' }, svg('path', { d: PATHS[name] }))
  : commonIcon(name));
