"""Fails or runs long, depending on the property Do. A Delete always succeeds."""

import os
import sys
import time


def handler(event, context):
    if event["RequestType"] == "Delete":
        return None
    if event["RequestType"] == "Poll":
        return {"Data": {"Did": "last"}}
    do = event["ResourceProperties"].get("Do")
    if do == "raise":
        raise ValueError("no such subnet")
    if do == "exit":
        sys.exit(3)
    if do == "sleep":
        time.sleep(60)
    if do == "fill":
        kept = []
        while True:
            kept.append(b"x" * (1 << 20))
    if do == "kill":
        os.abort()
    if do == "last":
        return {"PhysicalResourceId": "drill", "Pending": "drilling"}
    return {"PhysicalResourceId": "drill", "Data": {"Did": do}}
