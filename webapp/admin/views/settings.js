// All that an administrator sets. The sections stand in the order of their tabs.

import { brand } from './settings/brand.js';
import { ldap } from './settings/ldap.js';
import { links } from './settings/links.js';
import { mail } from './settings/mail.js';
import { objectStore } from './settings/object-store.js';
import { reads } from './settings/reads.js';
import { rules } from './settings/rules.js';
import { search } from './settings/search.js';
import { secondFactor } from './settings/second-factor.js';
import { server } from './settings/server.js';
import { signOn } from './settings/sign-on.js';
import { tokens } from './settings/tokens.js';

export const settings = {
  title: 'Settings',
  icon: 'settings',
  sections: {
    rules,
    brand,
    links,
    search,
    reads,
    'sign-on': signOn,
    ldap,
    'second-factor': secondFactor,
    mail,
    'object-store': objectStore,
    tokens,
    server,
  },
};
