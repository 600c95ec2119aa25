// What the pages use and TypeScript does not know: parts of the libraries that the server adds below /lib/, and
// browser functions that are missing from its types for a window.

/** Written for each request by apidrive.api.pages.Site. */
declare module '*/lib/site.js' {
  const site: {
    Language: string;
    Languages: string[];
    Translations: Record<string, string>;
    Brand: { Name: string; LegalNotice: string | null; PrivacyPolicy: string | null };
  };
  export default site;
}

declare module '*/lib/marked.js' {
  export function lexer(markdown: string): { type: string }[];
}

/** Defines the global `sha256`. */
declare module '*/lib/js-sha256.js' {}

declare var sha256: {
  arrayBuffer(data: BufferSource): ArrayBuffer;
  create(): { update(data: BufferSource): void; hex(): string };
};

declare class Chart {
  static defaults: { locale: string; font: { family: string } };
  static instances: Record<string, Chart>;
  constructor(canvas: HTMLCanvasElement, configuration: { type: string; data: object; options: object });
  data: { labels: string[]; datasets: { data: number[] }[] };
  update(): void;
  destroy(): void;
}

interface Window {
  /** Only in browsers that are based on Chromium. */
  showSaveFilePicker?(options: { suggestedName: string }): Promise<FileSystemFileHandle>;
}

interface FileSystemFileHandle {
  /** Only in workers. */
  createSyncAccessHandle(): Promise<{
    write(data: BufferSource, options?: { at: number }): number;
    truncate(size: number): void;
    flush(): void;
    close(): void;
  }>;
}

interface WindowEventMap {
  /** An event of the Files page. Its detail is the key of the item to show, if there is one. */
  fileschange: CustomEvent<string | null>;
}
