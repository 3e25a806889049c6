package dev.tasuki.starter.console;

import java.util.Optional;

/**
 * The page of those who are not signed in.
 *
 * @param issuer name of the OpenID provider, if the console has one
 * @param member whom a one-time link stands for; empty without one
 * @param next the page that the user wanted
 * @param unsent whether a form was posted after its session had ended
 */
public record SignInPage(
    String origin,
    Optional<String> issuer,
    String member,
    String address,
    String next,
    Optional<Banner> banner,
    boolean unsent) {}
