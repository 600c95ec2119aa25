// What an administrator has chosen to call this drive.

import site from '../lib/site.js';

/** The name of the drive, as people see it. */
export const driveName = site.Brand.Name;
