package dev.tasuki.protocol.notice;

import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import java.util.List;

/**
 * The pager's acknowledgements of an incident's open pages.
 *
 * @param notCounted a line for each acknowledgement that was ignored, with the reason
 */
public record PageAnswers(
    List<Answered> answered, List<String> notCounted, @Beside List<Text> notCountedTexts) {
  public PageAnswers {
    answered = List.copyOf(answered);
    notCounted = List.copyOf(notCounted);
    notCountedTexts = Text.beside(notCounted, notCountedTexts);
  }

  public PageAnswers(List<Answered> answered, List<Text> notCounted) {
    this(answered, Text.inEnglish(notCounted), notCounted);
  }

  /**
   * An acknowledgement by a responder who may send commands to the incident; {@code call} is the
   * page's id.
   */
  public record Answered(Person person, String call) {}
}
