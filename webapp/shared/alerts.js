// The words of an alert, for the news of a person and for the overview of administrators.

const unnamed = (kind) => (kind === 'link' ? 'A link' : 'A browser or program');

/** Says which device, key or link has raised the alert. */
export const alertTitle = ({ Kind, Name, Owner }) =>
  `${Name ? `The ${Kind} “${Name}”` : unnamed(Kind)}${Owner ? ` of ${Owner}` : ''} `
  + 'has overwritten or deleted more than 50 files';

/** The fragment at which the Files page offers to disconnect the actor and to undo its changes. */
export const alertHash = ({ Actor, Since }) => `#undo=${Actor}&since=${Since}&disconnect=1`;
