// Converts a logo to the two PNG files that the server takes. In an img element, the scripts of an SVG do not run.

import { el } from '../../../shared/dom.js';

const MAX_FILE = 5_000_000; // bytes
const MAX_PNG = 512 * 1024; // bytes; the limit of the server
const LOGO_WIDTH = 768; // pixels at most
const LOGO_HEIGHT = 160;
const ICON_SIDE = 512;
const ICON_CIRCLE = 0.8 * ICON_SIDE; // a phone may cut off all outside a circle of this diameter

/**
 * Returns the logo, and a square icon that shows it on white, in base64.
 * @param {File} file
 */
export async function convertLogo(file) {
  if (file.size > MAX_FILE) {
    throw new Error('A logo can have at most 5 MB.');
  }
  const image = el('img', { src: URL.createObjectURL(file) });
  await image.decode().catch(() => {
    throw new Error('This file is no PNG, JPEG or SVG picture.');
  }).finally(() => URL.revokeObjectURL(image.src));
  const ratio = image.naturalWidth / image.naturalHeight || 1; // an SVG need not have a size
  return { Logo: encode(drawLogo(image, ratio)), Icon: encode(drawIcon(image, ratio)) };
}

/** Returns a URL for a PNG in base64. The caller revokes it. */
export const pngUrl = (base64) =>
  URL.createObjectURL(new Blob([Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))], { type: 'image/png' }));

function drawLogo(image, ratio) {
  const height = Math.min(LOGO_HEIGHT, LOGO_WIDTH / ratio);
  const context = newCanvas(Math.ceil(height * ratio), Math.ceil(height));
  context.drawImage(image, 0, 0, height * ratio, height);
  return context.canvas;
}

function drawIcon(image, ratio) {
  const height = ICON_CIRCLE / Math.hypot(ratio, 1);
  const context = newCanvas(ICON_SIDE, ICON_SIDE);
  context.fillStyle = 'white';
  context.fillRect(0, 0, ICON_SIDE, ICON_SIDE);
  context.drawImage(image, (ICON_SIDE - height * ratio) / 2, (ICON_SIDE - height) / 2, height * ratio, height);
  return context.canvas;
}

function newCanvas(width, height) {
  const context = el('canvas', { width, height }).getContext('2d');
  context.imageSmoothingQuality = 'high';
  return context;
}

function encode(canvas) {
  const base64 = canvas.toDataURL('image/png').split(',')[1];
  if (atob(base64).length > MAX_PNG) {
    throw new Error('This picture has too much detail for a logo.');
  }
  return base64;
}
