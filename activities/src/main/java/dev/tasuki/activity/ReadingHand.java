package dev.tasuki.activity;

/**
 * The released name of {@link ReadingHandler}.
 *
 * @deprecated implement {@link ReadingHandler}
 */
@Deprecated
public interface ReadingHand<I extends Record, O> extends ReadingHandler<I, O> {}
