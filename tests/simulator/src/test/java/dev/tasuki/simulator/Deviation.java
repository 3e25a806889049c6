package dev.tasuki.simulator;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Something in a story that departs from the uneventful course. */
sealed interface Deviation permits Fault, Command {
  String name();

  /** Its name in a story's file. */
  default String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static List<Deviation> all() {
    return Stream.<Deviation>concat(Stream.of(Fault.values()), Stream.of(Command.values()))
        .toList();
  }
}
