/** Parses the frames of a stack trace of Node.js or Python. Frames stay in the order of the trace. */

export interface Frame {
  /** The frame as Node.js writes it: `connect (/var/task/index.js:3:9)`. */
  readonly text: string;
  /** The function's name, unless it is anonymous. */
  readonly name?: string;
  readonly file: string;
  /** The line, and in Node.js the column: `3:9`. */
  readonly position: string;
}

/** `    at async connect (/var/task/index.js:3:9)`, where the function's name and the parentheses are optional. */
const NODE_FRAME = /^ +at (?:async )?(.{1,400}:\d+:\d+\)?)$/gm;
const NODE_FRAME_PARTS = /^(?:([^(]+) \()?(.+):(\d+:\d+)\)?$/;

/** `  File "/var/task/index.py", line 3, in connect` */
const PYTHON_FRAME = /^ +File "(.{1,400})", line (\d+), in (\S+)$/gm;

export function parseNodeFrames(trace: string): readonly Frame[] {
  return [...trace.matchAll(NODE_FRAME)].map(([, text = '']) => {
    const [, name, file = '', position = ''] = NODE_FRAME_PARTS.exec(text) ?? [];
    return { text, name, file, position };
  });
}

export function parsePythonFrames(trace: string): readonly Frame[] {
  return [...trace.matchAll(PYTHON_FRAME)].map(([, file = '', position = '', name]) => ({
    text: `${name} (${file}:${position})`,
    name,
    file,
    position,
  }));
}
