package com.example.billing;

import io.temporal.activity.ActivityInterface;

/** The activities. Temporal may repeat each of them. */
@ActivityInterface
public interface Queues {

  /** Whether a consumer is working on a message. */
  boolean isBusy(String queue);

  /** Returns the size of the batch, which includes what an earlier attempt has moved. */
  int park(String queue, String batch);

  void restore(String queue, String batch);
}
