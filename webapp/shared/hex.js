// Converts between bytes and hexadecimal text, which is written in lower case.

export function fromHex(hex) {
  return Uint8Array.from({ length: hex.length / 2 }, (_, i) => parseInt(hex.slice(2 * i, 2 * i + 2), 16));
}

const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

export function toHex(bytes) {
  let hex = '';
  for (const byte of bytes) {
    hex += HEX[byte];
  }
  return hex;
}
