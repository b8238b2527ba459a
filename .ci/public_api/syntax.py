"""Writes types and signatures as text."""

from collections.abc import Iterable
from dataclasses import dataclass

from .items import Item, Json, tagged
from .names import Names


@dataclass
class Syntax:
    """Writes the types in an item as Rust, with the name of each type in place of the path in the source."""

    names: Names
    item: Item
    self_type: str = "Self"

    def type(self, value: Json) -> str:
        match tagged(value):
            case "generic", "Self":
                return self.self_type
            case (("generic" | "primitive" | "lifetime" | "outlives" | "param"), name):
                return str(name)
            case "type", inner:
                return self.type(inner)
            case (("const" | "constant"), inner):
                return str(inner["expr"])
            case "resolved_path", path:
                return self.path(path)
            case "tuple", types:
                return f"({self.types(types)})"
            case "slice", inner:
                return f"[{self.type(inner)}]"
            case "array", inner:
                return f"[{self.type(inner['type'])}; {inner['len']}]"
            case "borrowed_ref", inner:
                return "&" + words(inner["lifetime"], inner["is_mutable"] and "mut", self.type(inner["type"]))
            case "raw_pointer", inner:
                return words("*mut" if inner["is_mutable"] else "*const", self.type(inner["type"]))
            case "function_pointer", inner:
                return self.function(inner)
            case "impl_trait", bounds:
                return f"impl {self.bounds(bounds)}"
            case "dyn_trait", inner:
                traits = sorted(self.path(one["trait"]) for one in inner["traits"])
                return "dyn " + " + ".join(filter(None, [*traits, inner["lifetime"]]))
            case "qualified_path", inner:
                return f"<{self.type(inner['self_type'])}>::{inner['name']}{self.arguments(inner['args'])}"
            case "trait_bound", inner:
                return ("?" if inner["modifier"] == "maybe" else "") + self.path(inner["trait"])
            case "use", captured:
                return f"use<{self.types(captured)}>"
        raise ValueError(f"unknown type: {value}")

    def types(self, values: Iterable[Json]) -> str:
        return ", ".join(map(self.type, values))

    def bounds(self, values: Iterable[Json]) -> str:
        return " + ".join(sorted(map(self.type, values)))

    def path(self, path: Json) -> str:
        return self.names.of(self.item.other(path["id"])) + self.arguments(path["args"])

    def arguments(self, value: Json) -> str:
        if not value:
            return ""
        kind, inner = tagged(value)
        if kind == "parenthesized":
            return self.signature(inner["inputs"], inner["output"])
        parts = [self.type(argument) for argument in inner["args"]]
        for constraint in inner["constraints"]:
            kind, to = tagged(constraint["binding"])
            parts.append(constraint["name"] + (f" = {self.type(to)}" if kind == "equality" else f": {self.bounds(to)}"))
        return listed("<{}>", parts)

    def signature(self, inputs: Iterable[Json], output: Json) -> str:
        return words(f"({self.types(inputs)})", output and f"-> {self.type(output)}")

    def function(self, function: Json) -> str:
        header, inputs = function["header"], function["sig"]["inputs"]
        abi, options = tagged(header["abi"])
        return words(
            header["is_async"] and "async",
            header["is_unsafe"] and "unsafe",
            abi != "Rust" and f'extern "{abi}{"-unwind" if options["unwind"] else ""}"',
            "method" if inputs and inputs[0][0] == "self" else "fn",
            self.signature((type for _, type in inputs), function["sig"]["output"]),
        )

    def generics(self, inner: Json) -> str:
        generics = inner.get("generics", {"params": [], "where_predicates": []})
        parameters, bounds = [], []
        for parameter in generics["params"]:
            name, (kind, more) = parameter["name"], tagged(parameter["kind"])
            if kind == "const":
                parameters.append(words(f"const {name}: {self.type(more['type'])}", more["default"] and f"= {more['default']}"))
            elif not more.get("is_synthetic"):
                parameters.append(words(name, more.get("default") and f"= {self.type(more['default'])}"))
                bounds.append((name, more))
        for _, more in map(tagged, generics["where_predicates"]):
            bounds.append((more.get("lifetime") or self.type(more["type"]), more))
        each = {f"{name}: {to}" for name, more in bounds for to in more.get("outlives") or map(self.type, more.get("bounds", []))}
        return words(listed("<{}>", parameters), listed("where {}", sorted(each)))


def words(*parts: object) -> str:
    return " ".join(str(part) for part in parts if part)


def listed(template: str, parts: list[str]) -> str:
    return template.format(", ".join(parts)) if parts else ""
