"""Manages slugs as custom resources. The return value becomes the response.

Never log the event, because its ResponseURL is a secret.
"""

import re


def handler(event, _context):
    if event["RequestType"] == "Delete":
        return None
    words = re.findall(r"[a-z0-9]+", event["ResourceProperties"]["Text"].lower())
    slug = "-".join(words)
    return {"PhysicalResourceId": slug, "Data": {"Slug": slug, "Words": len(words)}}
