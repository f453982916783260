/**
 * Reads and writes histories as {@link folkmoot.protocol.checker.text.JsonLines} and as Jepsen's
 * {@link folkmoot.protocol.checker.text.Edn}, and draws them as a {@link
 * folkmoot.protocol.checker.text.Timeline}. Input and output are strings; the caller reads and
 * writes the files.
 */
package folkmoot.protocol.checker.text;
