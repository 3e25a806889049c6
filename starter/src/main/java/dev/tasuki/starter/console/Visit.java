package dev.tasuki.starter.console;

import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.starter.run.listing.RunFilter;
import java.util.Optional;

/**
 * A request from a signed-in member.
 *
 * @param address the page's path and query, to which its forms post
 * @param form the posted values; empty for a GET
 */
public record Visit(
    Person person,
    PageWords words,
    String address,
    FormValues query,
    FormValues form,
    String formToken,
    Optional<Banner> banner) {

  /** Back to the same page. */
  public PageReply back(Answer answer) {
    return new PageReply.Moved(address, answer.messageText().in(words.language()));
  }

  /** The address with one parameter of its query replaced. */
  public String with(String name, Object value) {
    return address.split("\\?", -1)[0] + "?" + query.with(name, value.toString()).encoded();
  }

  /** The number of the page of a list, from 1. */
  public int page() {
    return query.get("page").isEmpty() ? 1 : RunFilter.page(query.number("page"));
  }

  public Visit posting(FormValues other) {
    return new Visit(person, words, address, query, other, formToken, banner);
  }

  Visit saying(Banner said) {
    return new Visit(person, words, address, query, form, formToken, Optional.of(said));
  }
}
