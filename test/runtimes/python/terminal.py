"""Usage: terminal.py KEYS PROGRAM...

Runs a program on a pseudo-terminal, and types the keys at its first question. Exits with the program's code.
"""

import os
import pty
import signal
import sys

keys, *program = sys.argv[1:]
pid, terminal = pty.fork()
if pid == 0:
    os.execv(program[0], program)
# If the program hangs, this process ends, and the terminal with it.
signal.alarm(100)
output = b""
try:
    while chunk := os.read(terminal, 4096):
        output += chunk
        if keys and b"[y/N]" in output:
            os.write(terminal, keys.encode())
            keys = ""
except OSError:
    pass  # Linux reports the end of a terminal as an error.
sys.stdout.buffer.write(output)
sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
