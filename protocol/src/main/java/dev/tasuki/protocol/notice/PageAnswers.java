package dev.tasuki.protocol.notice;

import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import java.util.List;

/**
 * Who has acknowledged the pages of an incident's open calls.
 *
 * @param notCounted a line for each acknowledgement that is no answer, with the reason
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

  /** A person who may give the incident commands, and the id of the call. */
  public record Answered(Person person, String call) {}
}
