package dev.tasuki.api;

/**
 * One entry of {@code GET /api/v1/issuers}: where people log in.
 *
 * @param clientId by which the provider knows Tasuki
 */
public record LoginIssuer(String name, String url, String clientId) {}
