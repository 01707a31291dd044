"""mypy and pyright must reject each line that has a `type: ignore`, and accept the rest."""

from dataclasses import dataclass

from custom_resource_kit import Found, Handler, NamedHandler, ReadResult, Request, Result


@dataclass
class User:
    name: str


@dataclass
class Other:
    size: int


handler = Handler(User, replace_on=["name"])
Handler(User, replace_on="name")  # type: ignore[call-overload]


@handler.create
@handler.poll
def create(request: Request[User]) -> Result:
    return Result(physical_resource_id=request.properties.nmae)  # type: ignore[attr-defined]


@handler.update  # type: ignore[arg-type]
def update(request: Request[Other]) -> None: ...


@handler.delete  # type: ignore[type-var]
def delete(request: Request[User]) -> dict[str, str]:
    return {"PhysicalResourceId": request.physical_resource_id}


@handler.read
def read(request: Request[User]) -> ReadResult | None:
    return ReadResult(properties={"name": request.old_properties.name})  # type: ignore[union-attr]


@dataclass(frozen=True)
class FoundUser(Found):
    arn: str


named = NamedHandler(User, replace_on=["name"])
NamedHandler(User)  # type: ignore[call-overload]


@named.find
def find(request: Request[User]) -> FoundUser | None:
    return FoundUser(mark=None, arn=request.properties.name)


@named.find  # type: ignore[type-var]
def find_only_the_mark(request: Request[User]) -> str | None:
    return request.owner


@named.apply
def apply(request: Request[User], found: FoundUser | None) -> Result:
    return Result(outputs={"arn": found.arn if found else request.properties.name})


@named.apply  # type: ignore[arg-type]
def apply_to_an_existing_thing(request: Request[User], found: Found) -> None: ...


@named.delete
@named.delete_unknown
def delete_found(request: Request[User], found: FoundUser) -> None: ...


@named.delete  # type: ignore[arg-type]
def delete_without_the_thing(request: Request[User]) -> None: ...


unmarked = NamedHandler(User, replace_on=["name"], has_mark=False)
marked: NamedHandler[User] = named


@unmarked.find
def find_any_value(request: Request[User]) -> str | None:
    return request.properties.name


@unmarked.delete
def delete_any_value(request: Request[User], found: str) -> None: ...
