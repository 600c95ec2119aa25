// Applies the theme that preferences.js has saved. This is a classic script, so it runs before the first paint.
try {
  document.documentElement.dataset.theme = localStorage.getItem('theme') ?? 'system';
} catch {
  // storage may be forbidden
}
