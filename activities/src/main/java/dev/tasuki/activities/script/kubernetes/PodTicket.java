package dev.tasuki.activities.script.kubernetes;

import dev.tasuki.activities.script.Reservation;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A reservation of the shell, and the container that has it. */
record PodTicket(ContainerInstance container, Reservation inside) {
  private static final Pattern NAME = Pattern.compile("[a-z0-9][-a-z0-9]{0,62}");
  private static final Pattern FORM =
      Pattern.compile(
          "([a-z0-9][-.a-z0-9]{0,252})/([-a-f0-9]{36})/([-a-z0-9]{1,63})/(\\d{1,9})/(.*)");

  /** Parses what {@link #reservation} has made. Its parts end up in URLs, so they are checked. */
  static PodTicket of(Reservation reservation) {
    Matcher parts = FORM.matcher(reservation.ticket());
    if (!parts.matches() || !NAME.matcher(reservation.name()).matches()) {
      throw new RunbookException(RunbookError.INPUT_INVALID, Text.of("script-pod.ticket"));
    }
    return new PodTicket(
        new ContainerInstance(
            parts.group(1), parts.group(2), parts.group(3), Integer.parseInt(parts.group(4))),
        new Reservation(reservation.name(), parts.group(5)));
  }

  Reservation reservation() {
    return new Reservation(
        inside.name(),
        String.join(
            "/",
            container.pod(),
            container.podUid(),
            container.container(),
            Integer.toString(container.restarts()),
            inside.ticket()));
  }
}
