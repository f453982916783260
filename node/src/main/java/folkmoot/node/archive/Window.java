package folkmoot.node.archive;

/** Limits the pages of entries that are under way, and adapts the limit to the links. */
final class Window {
  /** So many pages are 4 MiB, unless single entries are larger than a page. */
  private static final int MOST_PAGES = 16;

  private int pages = 1;

  boolean hasRoom(long pagesUnderWay) {
    return pagesUnderWay < pages;
  }

  void onAnswer(boolean isPrompt) {
    pages = isPrompt ? Math.min(MOST_PAGES, pages + 1) : Math.max(1, pages / 2);
  }
}
