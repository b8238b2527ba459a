// React Router's links, narrowed so that they accept only the addresses of paths.ts. A lint forbids importing the originals.
import type { ReactNode } from "react";
// oxlint-disable-next-line no-restricted-imports -- This file narrows their types.
import { Link as AnyLink, NavLink as AnyNavLink, useNavigate as useAnyNavigate } from "react-router";
import type { LinkProps, Location, NavigateOptions, NavLinkProps } from "react-router";
import type { Address } from "../paths";

export const Link: (props: Omit<LinkProps, "to"> & { to: Address }) => ReactNode = AnyLink;

export const NavLink: (props: Omit<NavLinkProps, "to"> & { to: Address }) => ReactNode = AnyNavLink;

export const useNavigate: () => (to: Address | Location, options?: NavigateOptions) => void | Promise<void> =
  useAnyNavigate;
