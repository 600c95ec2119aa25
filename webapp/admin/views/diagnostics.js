// The inner workings of this server, for the search for a fault.

import { chunks } from './diagnostics/chunks.js';
import { clients } from './diagnostics/clients.js';
import { database } from './diagnostics/database.js';
import { jobs } from './diagnostics/jobs.js';
import { objects } from './diagnostics/objects.js';
import { repair } from './diagnostics/repair.js';
import { requests } from './diagnostics/requests.js';

export const diagnostics = {
  title: 'Diagnostics',
  help: 'docs/operate/troubleshooting.html',
  icon: 'diagnostics',
  sections: {
    requests,
    jobs,
    repair,
    database,
    clients,
    chunks,
    objects,
  },
};
