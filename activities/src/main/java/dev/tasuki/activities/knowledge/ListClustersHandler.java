package dev.tasuki.activities.knowledge;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.knowledge.ListClusters.Input;
import dev.tasuki.catalogue.knowledge.ListClusters.Output;
import java.util.List;

/** Answers from the worker's own configuration, which names the clusters of all pools. */
public record ListClustersHandler(List<String> names) implements ReadingHandler<Input, Output> {
  @Override
  public Output read(Input input, Attempt attempt) {
    return new Output(names);
  }
}
