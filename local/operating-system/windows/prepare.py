"""Runs before a Python function's code on Windows. Gives it the line endings of Linux, and ends its children with it.

https://learn.microsoft.com/windows/win32/api/winnt/ns-winnt-jobobject_extended_limit_information
"""

import ctypes
import struct
import sys
from ctypes.wintypes import HANDLE

EXTENDED_LIMIT_INFORMATION = 9
KILL_ON_JOB_CLOSE = 0x2000
CURRENT_PROCESS = HANDLE(-1)

# In a function's log, a carriage return continues the message on a new line.
for stream in (sys.stdout, sys.stderr):
    stream.reconfigure(newline="\n")

kernel = ctypes.WinDLL("kernel32")
kernel.CreateJobObjectW.restype = HANDLE
# Only this process has a handle of the job, so the job closes when the process ends.
job = HANDLE(kernel.CreateJobObjectW(None, None))
# The structure as on 64-bit Windows, with only LimitFlags set.
limits = struct.pack("16xI124x", KILL_ON_JOB_CLOSE)
kernel.SetInformationJobObject(job, EXTENDED_LIMIT_INFORMATION, limits, len(limits))
kernel.AssignProcessToJobObject(job, CURRENT_PROCESS)
