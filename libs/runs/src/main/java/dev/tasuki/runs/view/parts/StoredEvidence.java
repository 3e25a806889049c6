package dev.tasuki.runs.view.parts;

/** Input and answer of a step that were stored. */
public record StoredEvidence(String path, String title, String digest) {}
