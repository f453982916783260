package folkmoot.node.store;

import folkmoot.protocol.store.ContentHash;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * An immutable map in the order of its keys' bytes: a change copies the path to the key and shares
 * the rest, so that keeping an old state costs nothing. A treap (Seidel and Aragon, Randomized
 * Search Trees, 1996) whose priorities are hashes of the keys: the shape depends on the content
 * alone, not on the history.
 */
final class PersistentTree {
  static final PersistentTree EMPTY = new PersistentTree(null);
  private static final byte[] NOTHING = new byte[0];

  private final Node root;

  private PersistentTree(Node root) {
    this.root = root;
  }

  private static final class Node {
    final byte[] key;
    final byte[] value;
    final int priority;
    final long ownHash;
    final Node left;
    final Node right;
    final long hash;

    Node(byte[] key, byte[] value, int priority, long ownHash, Node left, Node right) {
      this.key = key;
      this.value = value;
      this.priority = priority;
      this.ownHash = ownHash;
      this.left = left;
      this.right = right;
      this.hash = ownHash + hashOf(left) + hashOf(right);
    }

    static Node leaf(byte[] key, byte[] value, Node left, Node right) {
      long ownHash = ContentHash.of(key, value);
      int priority = (int) ContentHash.of(key, NOTHING);
      return new Node(key, value, priority, ownHash, left, right);
    }

    Node over(Node newLeft, Node newRight) {
      return new Node(key, value, priority, ownHash, newLeft, newRight);
    }
  }

  /** See {@link ContentHash}; kept with every change, so that asking is free. */
  long hash() {
    return hashOf(root);
  }

  /** The value of a key, null if there is none. */
  byte[] get(byte[] key) {
    Node at = root;
    while (at != null) {
      int order = Arrays.compareUnsigned(key, at.key);
      if (order == 0) return at.value;
      at = order < 0 ? at.left : at.right;
    }
    return null;
  }

  PersistentTree put(byte[] key, byte[] value) {
    return new PersistentTree(put(root, key, value));
  }

  PersistentTree remove(byte[] key) {
    return new PersistentTree(remove(root, key));
  }

  /** Returns the records from a key on. The cursor holds this tree, which does not change. */
  RecordCursor from(byte[] key) {
    return new Cursor(root, key, false);
  }

  RecordCursor downFrom(byte[] key) {
    return new Cursor(root, key, true);
  }

  private static final class Cursor implements RecordCursor {
    /** Holds the nodes that are not visited yet, with the next one first. */
    private final Deque<Node> ahead = new ArrayDeque<>();

    private final Node root;
    private final boolean descends;
    private Node at;

    Cursor(Node root, byte[] from, boolean descends) {
      this.descends = descends;
      this.root = root;
      seek(from);
    }

    @Override
    public void seek(byte[] from) {
      ahead.clear();
      Node node = root;
      while (node != null) {
        int order = Arrays.compareUnsigned(node.key, from);
        boolean comes = descends ? order <= 0 : order >= 0;
        if (comes) ahead.push(node);
        node = comes ? earlier(node) : later(node);
      }
    }

    private Node earlier(Node node) {
      return descends ? node.right : node.left;
    }

    private Node later(Node node) {
      return descends ? node.left : node.right;
    }

    @Override
    public boolean next() {
      if (ahead.isEmpty()) return false;
      at = ahead.pop();
      for (Node node = later(at); node != null; node = earlier(node)) ahead.push(node);
      return true;
    }

    @Override
    public byte[] key() {
      return at.key;
    }

    @Override
    public byte[] value() {
      return at.value;
    }

    @Override
    public void close() {}
  }

  private static Node put(Node at, byte[] key, byte[] value) {
    if (at == null) return Node.leaf(key, value, null, null);
    int order = Arrays.compareUnsigned(key, at.key);
    if (order == 0) return Node.leaf(key, value, at.left, at.right);
    if (order < 0) {
      Node left = put(at.left, key, value);
      return left.priority > at.priority
          ? left.over(left.left, at.over(left.right, at.right))
          : at.over(left, at.right);
    }
    Node right = put(at.right, key, value);
    return right.priority > at.priority
        ? right.over(at.over(at.left, right.left), right.right)
        : at.over(at.left, right);
  }

  private static Node remove(Node at, byte[] key) {
    if (at == null) return null;
    int order = Arrays.compareUnsigned(key, at.key);
    if (order == 0) return joined(at.left, at.right);
    return order < 0
        ? at.over(remove(at.left, key), at.right)
        : at.over(at.left, remove(at.right, key));
  }

  /** One tree of two, all keys of the first before all of the second. */
  private static Node joined(Node left, Node right) {
    if (left == null) return right;
    if (right == null) return left;
    return left.priority > right.priority
        ? left.over(left.left, joined(left.right, right))
        : right.over(joined(left, right.left), right.right);
  }

  private static long hashOf(Node node) {
    return node == null ? 0 : node.hash;
  }
}
