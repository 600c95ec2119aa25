// What people did: with files, and as administrators.

import { administration } from './activity/administration.js';
import { files } from './activity/files.js';
import { reads } from './activity/reads.js';

export const activity = {
  title: 'Activity',
  help: 'docs/administer/administrators.html#read-the-audit-log',
  icon: 'activity',
  sections: {
    files,
    reads,
    administration,
  },
};
