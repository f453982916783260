/**
 * Defines sagas (Garcia-Molina and Salem 1987): steps that are done in order, and are compensated
 * in reverse order if one fails.
 *
 * <p>One rule makes crashes safe. Only the step that the committed {@link
 * folkmoot.protocol.saga.Saga} names may be executed, and each change of that record is conditional
 * on its version. So it does no harm if two coordinators run. This package has no messages.
 */
package folkmoot.protocol.saga;
