package dev.tasuki.runs.view.asked;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.VisibleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What some previews destroy or replace together. Every front end shows it before all else.
 *
 * @param label has their number
 * @param rest says how many are not named; empty if all are
 */
public record Losses(String label, List<String> names, String rest) {
  private static final int MOST_NAMES = 10;

  /**
   * Empty if no preview states a loss.
   *
   * @param complete false if there are further previews, which may destroy more
   */
  static Optional<Losses> of(List<PreviewCards.Source> all, boolean complete, Locale language) {
    List<PreviewCards.Source> losing = all.stream().filter(it -> it.change().destroys()).toList();
    if (losing.isEmpty()) {
      return Optional.empty();
    }
    long count = losing.stream().mapToLong(it -> it.change().leastLost()).sum();
    boolean exact =
        complete && all.stream().allMatch(it -> it.change().preview().destroyed().isPresent());
    List<String> names = names(losing, all.size() > 1);
    Text rest =
        names.isEmpty()
            ? Text.of("asked.losses.unnamed")
            : Text.of("asked.losses.more", count - names.size());
    return Optional.of(
        new Losses(
            Text.of(exact ? "asked.losses" : "asked.losses.at-least", count).in(language),
            names,
            count == names.size() ? "" : rest.in(language)));
  }

  /** Takes one of each preview in turn, so that a long list does not hide the loss of another. */
  private static List<String> names(List<PreviewCards.Source> losing, boolean withStep) {
    List<String> names = new ArrayList<>();
    for (int turn = 0; turn < MOST_NAMES; turn++) {
      for (PreviewCards.Source source : losing) {
        List<String> own = source.change().preview().losses();
        if (turn < own.size() && names.size() < MOST_NAMES) {
          names.add(VisibleText.ofCode(own.get(turn) + (withStep ? " — " + source.title() : "")));
        }
      }
    }
    return List.copyOf(names);
  }

  /** In one line. */
  public String plain() {
    return (label + ": " + String.join(", ", names) + (names.isEmpty() ? "" : " ") + rest).strip();
  }
}
