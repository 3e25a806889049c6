package dev.tasuki.protocol.api;

/**
 * One entry of {@code GET /api/v1/issuers}: where users log in.
 *
 * @param clientId by which the provider knows Tasuki
 */
public record LoginIssuer(String name, String url, String clientId) {}
