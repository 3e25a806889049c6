package dev.tasuki.activity;

/**
 * The released name of {@link PreparingHandler}.
 *
 * @deprecated implement {@link PreparingHandler}
 */
@Deprecated
public interface PreparingHand<I extends Record, O> extends PreparingHandler<I, O> {}
