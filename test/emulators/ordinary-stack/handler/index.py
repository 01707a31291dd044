"""Reports what it sees of a thing. It puts something into a new thing, and takes it out of a bucket again."""

from dataclasses import dataclass

import things
from custom_resource_kit import Handler, Request, Result


@dataclass
class Reading:
    kind: str
    id: str
    version: int


handler = Handler(Reading)


@handler.apply
def apply(request: Request[Reading]) -> Result:
    reading = request.properties
    if reading.version == 1:
        things.fill(reading.kind, reading.id)
    return Result(outputs={"seen": things.read(reading.kind, reading.id)})


@handler.delete
def delete(request: Request[Reading]) -> None:
    if request.properties.kind == "Bucket":
        s3, bucket = things.connect("s3"), request.properties.id
        for version in s3.list_object_versions(Bucket=bucket).get("Versions", []):
            s3.delete_object(Bucket=bucket, Key=version["Key"], VersionId=version["VersionId"])
