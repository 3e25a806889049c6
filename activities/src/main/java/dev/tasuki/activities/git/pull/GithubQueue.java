package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.systems.github.GithubRepository;
import dev.tasuki.catalogue.git.MergePullRequest;
import java.util.Map;

/**
 * Only GraphQL has the merge queue.
 *
 * @param id of the pull request's node
 */
record GithubQueue(GithubRepository repository, String id) implements MergeQueue {
  private static final String PLACE =
      """
      query Place($id: ID!) { node(id: $id) { ... on PullRequest {
        isInMergeQueue
        timelineItems(itemTypes: [REMOVED_FROM_MERGE_QUEUE_EVENT], last: 1) {
          nodes { ... on RemovedFromMergeQueueEvent { id reason } } } } } }\
      """;

  private static final String ADD =
      """
      mutation Add($id: ID!, $head: GitObjectID!) {
        enqueuePullRequest(input: {pullRequestId: $id, expectedHeadOid: $head}) { clientMutationId } }\
      """;

  private static final String REMOVE =
      "mutation Remove($id: ID!) { dequeuePullRequest(input: {id: $id}) { clientMutationId } }";

  @Override
  public Place place() {
    SystemAnswer node =
        repository.data(repository.graphql(PLACE, Map.of("id", id)).read()).at("/node");
    return new Place(
        node.text("/isInMergeQueue").equals("true"),
        node.line("/timelineItems/nodes/0/id", 200),
        node.line("/timelineItems/nodes/0/reason", 200));
  }

  /** The queue has its own method. */
  @Override
  public void add(String head, MergePlan.Method method, Attempt attempt) {
    var _ =
        repository.data(
            repository
                .graphql(ADD, Map.of("id", id, "head", head))
                .within(MergePullRequest.REQUEST)
                .change(attempt));
  }

  @Override
  public void remove() {
    var _ = repository.data(repository.graphql(REMOVE, Map.of("id", id)).read());
  }
}
