package dev.tasuki.starter.slack.dialog;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.starter.run.listing.RunFilter;
import dev.tasuki.values.json.Json;
import java.util.List;

/**
 * A page of one of the lists of {@link HomeDialog}, as the button that leads to it carries it.
 *
 * @param number from 1 on
 */
record ListPage(Kind list, int number) {
  static final String NEXT = "next-page";
  static final int ROWS = 15;

  enum Kind {
    @JsonProperty("waiting")
    WAITING,
    @JsonProperty("team")
    TEAM,
    @JsonProperty("started")
    STARTED,
    @JsonProperty("open")
    OPEN,
    @JsonProperty("locks")
    LOCKS
  }

  static ListPage first(Kind list) {
    return new ListPage(list, 1);
  }

  /** How many rows the pages before this one have. */
  int before() {
    return (RunFilter.page(number) - 1) * ROWS;
  }

  <T> List<T> of(List<T> all) {
    return all.stream().skip(before()).limit(ROWS).toList();
  }

  <T> List<T> after(List<T> all) {
    return all.stream().skip((long) before() + ROWS).toList();
  }

  /** Says what follows, beside the button that shows it. */
  Block next(PersonRequest visit, String markup) {
    String page = Json.write(new ListPage(list, number + 1));
    return Block.Row.of(markup, Block.Button.of(visit.text("dialog.next-page"), NEXT, page));
  }
}
