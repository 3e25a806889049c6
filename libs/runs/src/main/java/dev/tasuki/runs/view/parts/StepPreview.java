package dev.tasuki.runs.view.parts;

import dev.tasuki.catalogue.script.Preview;

/** The result of a step of {@code script.preview}. */
public record StepPreview(String path, Preview preview) {}
