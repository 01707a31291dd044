"""Manages a user of a PostgreSQL server."""

import json
import os
import ssl
from dataclasses import dataclass
from typing import Any

import boto3
import psycopg
from custom_resource_kit import Found, NamedHandler, Request, Result
from psycopg.sql import SQL, Identifier


@dataclass
class User:
    name: str
    password_secret: str
    connections: int = 5


# A new name is a new user. CloudFormation deletes the old one when the deployment has succeeded.
handler = NamedHandler(User, replace_on=["name"])
secrets = boto3.client("secretsmanager")


@handler.find
def find(request: Request[User]) -> Found | None:
    query = "SELECT shobj_description(oid, 'pg_authid') FROM pg_roles WHERE rolname = %s"
    with connect(request) as database:
        row = database.execute(query, [request.properties.name]).fetchone()
    return None if row is None else Found(mark=row[0])


@handler.apply
def apply(request: Request[User], found: Found | None) -> Result:
    user, role = request.properties, Identifier(request.properties.name)
    password = request.retry_while_denied(lambda: read_secret(request, user.password_secret))["password"]
    # The block is one transaction, so the user never exists without its mark.
    with connect(request) as database:
        if found is None:
            database.execute(SQL("CREATE ROLE {} LOGIN").format(role))
        database.execute(SQL("COMMENT ON ROLE {} IS {}").format(role, request.owner))
        database.execute(SQL("ALTER ROLE {} PASSWORD {} CONNECTION LIMIT {}").format(role, password, user.connections))
    return Result(outputs={"user": user.name})


@handler.delete
def delete(request: Request[User], found: Found) -> None:
    with connect(request) as database:
        database.execute(SQL("DROP ROLE {}").format(Identifier(request.properties.name)))


def connect(request: Request[User]) -> psycopg.Connection:
    """psycopg reads PGHOST and PGSSLMODE from the environment."""
    admin = read_secret(request, os.environ["ADMIN_SECRET"])
    # The README says when to set PGSSLROOTCERT.
    trusted = os.environ.get("PGSSLROOTCERT") or ssl.get_default_verify_paths().cafile
    return psycopg.connect(dbname="postgres", user=admin["username"], password=admin["password"], sslrootcert=trusted)


def read_secret(request: Request[User], secret_id: str) -> Any:
    secret = json.loads(secrets.get_secret_value(SecretId=secret_id)["SecretString"])
    request.mask(secret["password"])
    return secret
