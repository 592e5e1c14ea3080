// Writes what a browser gets of each sample page into a folder, for tests with a real one:
// NAME.html, NAME.policy (its Content-Security-Policy) and NAME.logo.
#include <filesystem>
#include <fstream>
#include <iostream>

#include "rest/public/page_documents.hpp"
#include "rest/public/page_rendering.hpp"
#include "sample_pages.hpp"

int main(int count, char** arguments) {
  if (count != 2) {
    std::cerr << "usage: write_sample_pages FOLDER\n";
    return 2;
  }
  const std::filesystem::path folder = arguments[1];
  std::filesystem::create_directories(folder);
  const auto write = [&](const std::string& name, const std::string& text) {
    std::ofstream(folder / name, std::ios::binary) << text;
  };
  const auto write_document = [&](const std::string& name,
                                  const statushive::rest::html_answer& answer) {
    write(name + ".html", answer.html);
    write(name + ".policy", answer.policy);
  };
  const auto page = statushive::tests::page_in_french();
  write_document("password",
                 statushive::rest::password_page(page.page.spec, "/status/meridian", true));
  write_document("missing", statushive::rest::missing_page(statushive::page_language::english));
  write_document("widget", statushive::rest::widget(page));
  for (const auto& one : statushive::tests::sample_pages()) {
    const std::string name(one.name);
    const auto answers = statushive::rest::render(one.page);
    write_document(name, {answers.html.plain, answers.html_policy});
    if (one.page.page.spec.logo) write(name + ".logo", one.page.page.spec.logo->bytes);
    std::cout << name << ' ' << answers.html.plain.size() << ' ' << answers.html.gzip.size()
              << '\n';
  }
  return 0;
}
