package dev.tasuki.cli;

/** The output format. Constants are lowercase to match the option values. */
public enum Output {
  text,
  json
}
