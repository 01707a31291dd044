from dataclasses import dataclass, field


@dataclass
class TenantProperties:
    name: str
    seats: int = 5
    is_active: bool = False
    hosts: list[str] = field(default_factory=list)
    tags: dict[str, str] = field(default_factory=dict)

    def __post_init__(self) -> None:
        if self.seats < 1:
            raise ValueError("seats must be positive")


@dataclass
class TenantOutputs:
    tenant_id: str
    seats: int
    is_active: bool
    hosts: list[str]
    note: str | None = None
