package dev.tasuki.protocol.api;

/** Revokes a standing approval, or declines or withdraws the request for one. */
public record RevocationRequest(String reason) {}
