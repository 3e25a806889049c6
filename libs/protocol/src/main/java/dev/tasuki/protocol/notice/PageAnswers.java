package dev.tasuki.protocol.notice;

import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.List;

/**
 * The pager's acknowledgements of an incident's open pages.
 *
 * @param notCountedTexts a line for each acknowledgement that was ignored, with the reason
 */
public record PageAnswers(
    List<Answered> answered,
    @WithEnglish(value = "notCounted", stored = true) List<Text> notCountedTexts) {
  public PageAnswers {
    answered = List.copyOf(answered);
    notCountedTexts = List.copyOf(notCountedTexts);
  }

  /**
   * An acknowledgement by a responder who may send commands to the incident; {@code call} is the
   * page's id.
   */
  public record Answered(Person person, String call) {}
}
