# The grader with its sandbox. See "Grading in a container" in grader/docs/PLATFORMS.md.
# In the workbook's folder: docker build -t the-consensus -f templates/Dockerfile .

# Any Debian image with Node.js 26 and npm.
ARG BASE=docker.io/library/node:26-slim
FROM ${BASE}

RUN apt-get update \
 && apt-get install -y --no-install-recommends bubblewrap \
 && rm -rf /var/lib/apt/lists/*

WORKDIR /workbook
# .dockerignore keeps students' data out.
COPY . .
# An installed package has no lock file. COPY keeps the files' modes, which may deny other users.
RUN if [ -f package-lock.json ]; then install=ci; else install=install; fi \
 && npm "$install" --omit=dev --ignore-scripts --no-audit --no-fund \
 && npm cache clean --force \
 && chmod -R a+rX,go-w .

# Any other non-root user works too: the grader keeps its caches in /tmp if it can't write to the workbook.
USER 1000:1000
WORKDIR /class
ENTRYPOINT ["node", "/workbook/grader/bin/grade.js"]
