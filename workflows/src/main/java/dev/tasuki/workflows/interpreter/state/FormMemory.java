package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

@JsonFields
public final class FormMemory {
  public enum State {
    @JsonProperty("open")
    OPEN,
    @JsonProperty("answered")
    ANSWERED,
    @JsonProperty("closed")
    CLOSED
  }

  public State state = State.CLOSED;
  public int revision;
  public String text = "";

  /** The evaluated {@code who}. If it is empty, the runbook's literal list applies. */
  public List<String> who = List.of();

  /** The fields, with the defaults and choices that users saw. */
  public List<Parameter> fields = new ArrayList<>();

  public List<String> checklist = new ArrayList<>();
  public Optional<Instant> opened = Optional.empty();
  public Optional<Instant> expires = Optional.empty();
  public Optional<String> timer = Optional.empty();

  public Optional<String> by = Optional.empty();

  public Optional<Instant> answered = Optional.empty();

  /** The submitted values as JSON, including defaults. */
  public SortedMap<String, Object> answer = new TreeMap<>();
}
