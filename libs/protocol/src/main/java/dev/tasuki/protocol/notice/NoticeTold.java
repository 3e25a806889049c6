package dev.tasuki.protocol.notice;

/**
 * Users were told.
 *
 * @param message where, as the channel knows it
 */
public record NoticeTold(String message) {}
