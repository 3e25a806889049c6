/**
 * Sends any operation through the AWS SDK.
 *
 * <p>Enter by {@link dev.tasuki.activities.aws.sdk.SdkCalls}. No class of a service is named here.
 */
@NullMarked
package dev.tasuki.activities.aws.sdk;

import org.jspecify.annotations.NullMarked;
