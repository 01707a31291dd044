"""mypy must reject each line that has a `type: ignore`, and accept the rest."""

from dataclasses import dataclass

from custom_resource_kit import Handler, ReadResult, Request, Result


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
