package dev.tasuki.configuration.policy;

import java.time.LocalDate;

/**
 * An API token, by its hash.
 *
 * @param hash {@code sha256:} and 64 hexadecimal digits over the token's bytes
 * @param expires ISO date, in UTC; the token is refused from its beginning on
 */
public record Token(String hash, LocalDate expires) {}
